import { type ReactNode, useId } from "react";
import { Message, Text } from "./text.tsx";

interface HeaderProps {
  readonly title: string;
  readonly status?: ReactNode;
  /** In the words of a user. */
  readonly reason?: string | undefined;
  readonly about?: ReactNode;
  /** Filters and buttons. */
  readonly children?: ReactNode;
}

export function PageHeader({ title, status, reason, about, children }: HeaderProps): ReactNode {
  return (
    <div className="page-header">
      <title>{`${title} · Tenure`}</title>
      <div>
        <div className="row">
          <h1>
            <Text>{title}</Text>
          </h1>
          <span className="row" role="status">
            {status}
          </span>
        </div>
        {reason !== undefined && (
          <blockquote>
            <Message>{reason}</Message>
          </blockquote>
        )}
        <p className="muted">{about}</p>
      </div>
      <div className="row">{children}</div>
    </div>
  );
}

interface CardProps {
  readonly title: string;
  readonly tools?: ReactNode;
  readonly children: ReactNode;
}

export function Card({ title, tools, children }: CardProps): ReactNode {
  const id = useId();
  return (
    <section className="card" aria-labelledby={id}>
      <header>
        <h2 id={id}>{title}</h2>
        <div className="row">{tools}</div>
      </header>
      {children}
    </section>
  );
}

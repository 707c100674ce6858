import { Component, type ReactNode } from "react";
import { Notice } from "./feedback.tsx";

/** A part that loads on demand is missing if the server is down, or was upgraded since the first page. */
export class PageErrors extends Component<{ readonly children: ReactNode }, { readonly error?: unknown }> {
  override state: { readonly error?: unknown } = {};

  static getDerivedStateFromError(error: unknown): { readonly error: unknown } {
    return { error };
  }

  override render(): ReactNode {
    const { error } = this.state;
    if (error === undefined) return this.props.children;
    const cause = error instanceof Error ? [error.message] : [];
    return <Notice tone="bad" title="This page cannot be shown" lines={[...cause, "Reload it to try again."]} />;
  }
}

import { type ReactNode, useId } from "react";

interface DialogProps {
  readonly title: string;
  readonly onSubmit: () => void;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

function showModal(dialog: HTMLDialogElement | null): void {
  if (dialog?.open === false) dialog.showModal();
}

/** A modal form. It is open for as long as it is rendered. */
export function FormDialog({ title, onSubmit, onClose, children }: DialogProps): ReactNode {
  const id = useId();
  return (
    <dialog ref={showModal} className="card request" aria-labelledby={id} onClose={onClose}>
      <form
        className="stack padded"
        onSubmit={(event) => {
          event.preventDefault();
          onSubmit();
        }}
      >
        <h2 id={id}>{title}</h2>
        {children}
      </form>
    </dialog>
  );
}

export function CloseButton({ children }: { readonly children: string }): ReactNode {
  return (
    <button type="button" onClick={({ currentTarget }) => currentTarget.closest("dialog")?.close()}>
      {children}
    </button>
  );
}

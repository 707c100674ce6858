export function download(name: string, text: string): void {
  const link = document.createElement("a");
  link.download = name;
  // A type that the browser never renders.
  link.href = URL.createObjectURL(new Blob([text], { type: "application/octet-stream" }));
  link.click();
  URL.revokeObjectURL(link.href);
}

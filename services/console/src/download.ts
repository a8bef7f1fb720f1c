/** Has the browser save what a URL of this origin sends, without the page's memory. */
export function downloadFrom(url: string, name: string): void {
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
}

/** Offers text as a file. */
export function download(name: string, text: BlobPart, type = 'text/plain'): void {
  const url = URL.createObjectURL(new Blob([text], { type }));
  downloadFrom(url, name);
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}

/** Where the bundle has the files of the manual. */

interface ManualFiles {
  pages: { name: string; title: string; address: string }[];
  pictures: [file: string, address: string][];
  /** One file holds the text of every page, for the search. */
  textsAddress: string;
}

/** build.mjs sets it to the JSON of a ManualFiles. */
declare const MANUAL_FILES: string;
const files = JSON.parse(MANUAL_FILES) as ManualFiles;

export const { pages, textsAddress } = files;
export const pictures = new Map(files.pictures);

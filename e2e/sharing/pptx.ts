import { readFile } from 'node:fs/promises'
import type { Download } from '@playwright/test'
import { TextWriter, Uint8ArrayReader, ZipReader } from '@zip.js/zip.js'

/** Returns a function that reads a part of a saved PowerPoint file. A missing part is empty. */
export async function partsOf(saved: Download) {
  const bytes = new Uint8Array(await readFile(await saved.path()))
  const entries = await new ZipReader(new Uint8ArrayReader(bytes), { useWebWorkers: false }).getEntries()
  return async (name: string) => {
    const entry = entries.find(({ filename }) => filename === `ppt/${name}`)
    return entry?.directory === false ? await entry.getData(new TextWriter()) : ''
  }
}

import { utf8ToBytes } from '@noble/hashes/utils.js'
import { Uint8ArrayReader, Uint8ArrayWriter, ZipWriter } from '@zip.js/zip.js/lib/zip-core-native.js'

/** Packs texts and bytes by their paths, without compression. */
export async function zipOf(files: Readonly<Record<string, string | Uint8Array>>): Promise<Uint8Array<ArrayBuffer>> {
  const options = { useWebWorkers: false, level: 0, dataDescriptor: false, extendedTimestamp: false }
  const zip = new ZipWriter(new Uint8ArrayWriter(), options)
  for (const [path, content] of Object.entries(files))
    await zip.add(path, new Uint8ArrayReader(typeof content === 'string' ? utf8ToBytes(content) : content))
  return await zip.close()
}

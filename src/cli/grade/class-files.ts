import { readdir, readFile, realpath, stat } from 'node:fs/promises'
import { basename, join, resolve } from 'node:path'
import { isLitter, MAX_FILES, type ReadFile, readClassFiles, type SourceFile } from '../../assignments/unpack.ts'
import { BadInput, orBadInput } from '../bad-input.ts'

/** Reads the hand-ins in folders, zips and single files, except the `skipped` paths, such as the CSV that is written. */
export async function classFiles(
  given: readonly string[],
  skipped: readonly (string | undefined)[],
): Promise<ReadFile[]> {
  const files: SourceFile[] = []
  const leftOut = new Set(skipped.flatMap((path) => (path === undefined ? [] : [resolve(path)])))
  const seen = new Set<string>()
  const add = async (place: string, path: string): Promise<void> => {
    if (files.length > MAX_FILES || leftOut.has(resolve(place))) return
    const found = await stat(place).catch(() => null)
    if (found?.isDirectory() !== true) {
      // Reading a pipe or a device might never end.
      const bytes = () => (found?.isFile() === true ? readFile(place) : Promise.reject(new Error('no file')))
      return void files.push({ path: path || basename(place), size: found?.size ?? 0, bytes })
    }
    const real = await realpath(place)
    if (seen.has(real)) return
    seen.add(real)
    const names = await readdir(place).catch((error: Error) => error)
    if (names instanceof Error) return void files.push({ path, size: 0, bytes: () => Promise.reject(names) })
    for (const name of names) if (!isLitter(name)) await add(join(place, name), path === '' ? name : `${path}/${name}`)
  }
  for (const place of given) {
    if ((await stat(place).catch(() => null)) === null)
      throw new BadInput(`${place}: expected a folder or a zip with hand-ins, found none`)
    await add(place, given.length === 1 ? '' : place.replaceAll('\\', '/').replace(/^(\.*\/)+|\/$/g, ''))
  }
  return orBadInput(await readClassFiles(files))
}

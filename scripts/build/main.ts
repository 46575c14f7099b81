// Builds a target's outputs that are out of date, two at a time: `tsx scripts/build/main.ts TARGET [FLAGS OF VITE BUILD]`.
import { copyFileSync } from 'node:fs'
import { basename, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { BESIDE_PAGE, library, page, ROOT, singleFile } from './outputs.ts'
import { type Output, update } from './update.ts'

const [target = '', ...viteFlags] = process.argv.slice(2)
const { values } = parseArgs({ args: viteFlags, strict: false, options: { outDir: { type: 'string' } } })
const folder = String(values.outDir ?? 'dist')
const thePage = page(viteFlags, folder)
/** The slowest come first. */
const TARGETS: Record<string, Output[]> = {
  page: [thePage],
  single: [singleFile],
  site: [thePage, ...BESIDE_PAGE],
  library: [library],
  package: [library, thePage, ...BESIDE_PAGE],
}
const outputs = TARGETS[target]
if (outputs === undefined) throw new Error(`expected one of ${Object.keys(TARGETS).join(', ')}, found “${target}”`)

const queue = outputs.values()
const work = async () => {
  for (const output of queue) await update(ROOT, output, console.error)
}
for (const result of await Promise.allSettled([work(), work()])) {
  if (result.status === 'fulfilled') continue
  console.error((result.reason as Error).message)
  process.exitCode = 1
}
if (process.exitCode === undefined && outputs.includes(thePage))
  for (const file of BESIDE_PAGE.filter((one) => outputs.includes(one)).flatMap(({ files }) => files))
    copyFileSync(resolve(ROOT, file), resolve(ROOT, folder, basename(file)))

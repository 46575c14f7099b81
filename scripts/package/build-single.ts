// The page as one HTML file, which opens from disk: `npm run build:single` writes dist-single/netsplit.html, and beside
// it the script for pages that hold labs. If the page is built, its folder gets the templates for *Share*: that file,
// and a small one. `--print NAME` only prints one template, for the development server.
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { SMALL_LABS, TEMPLATES } from '../../src/files/saved-runs/html-file.ts'
import { embedScripts } from '../vite/embed-scripts.ts'
import { singlePage } from './single-page.ts'

const root = fileURLToPath(new URL('../..', import.meta.url))
const { print } = parseArgs({ options: { print: { type: 'string' } } }).values

if (print === undefined) await writeAll()
else process.stdout.write(await singlePage(root, print === TEMPLATES.small ? SMALL_LABS : undefined))

async function writeAll(): Promise<void> {
  const whole = await singlePage(root)
  mkdirSync(`${root}dist-single`, { recursive: true })
  for (const [name, text] of Object.entries({ [TEMPLATES.whole]: whole, ...(await embedScripts()) }))
    writeFileSync(`${root}dist-single/${name}`, text)
  if (!existsSync(`${root}dist`)) return
  writeFileSync(`${root}dist/${TEMPLATES.whole}`, whole)
  writeFileSync(`${root}dist/${TEMPLATES.small}`, await singlePage(root, SMALL_LABS))
}

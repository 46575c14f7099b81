// Writes the search index for `npm start`, whose page is built without it.
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ASK_FOLDER, ROOT } from '../build/outputs.ts'
import { indexModules } from './build-index.ts'

mkdirSync(join(ROOT, ASK_FOLDER), { recursive: true })
for (const [name, code] of await indexModules(ROOT)) writeFileSync(join(ROOT, ASK_FOLDER, `${name}.js`), code)

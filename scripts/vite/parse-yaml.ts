// Parsing the scenarios takes a tenth of a build, so builds share the results through a file.
import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { deserialize, serialize } from 'node:v8'
import { parse } from 'yaml'

type ByPath = Map<string, { text: string; value: unknown }>

const CACHE = fileURLToPath(new URL('../../node_modules/.cache/parsed-yaml', import.meta.url))

let parsed: ByPath | undefined
let saving: NodeJS.Immediate | undefined

/** The content of a YAML or JSON file. */
export function parseYaml(file: string, text = readFileSync(file, 'utf8')): unknown {
  const path = resolve(file)
  parsed ??= load()
  if (parsed.get(path)?.text !== text) {
    parsed.set(path, { text, value: parse(text) })
    saving ??= setImmediate(save)
  }
  return parsed.get(path)?.value
}

function load(): ByPath {
  try {
    return deserialize(readFileSync(CACHE)) as ByPath
  } catch {
    return new Map()
  }
}

function save(): void {
  saving = undefined
  const draft = `${CACHE}-${process.pid}`
  try {
    mkdirSync(dirname(CACHE), { recursive: true })
    writeFileSync(draft, serialize(parsed))
    renameSync(draft, CACHE)
  } catch {
    // Windows refuses while another build reads the file. The next build then parses again.
    rmSync(draft, { force: true })
  }
}

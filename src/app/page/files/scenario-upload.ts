import { fail, ok, type Result } from '../../../base/result.ts'
import type { ConfigFile } from '../../../features/definition/config-file.ts'
import { sizeProblem } from '../../../files/scenario/limits.ts'
import { type OpenedScript, readOpenedFile } from '../../../files/scenario/opened-file.ts'
import { readScenarioFile, readSidesFile } from '../../../files/scenario/scenario-file.ts'
import type { ScenarioRead } from '../../../files/scenario/scenario.ts'
import type { Sided } from '../../../files/comparison/sides.ts'
import { readShared, type SharedRead } from '../../../files/saved-runs/read.ts'
import { MAX_TRACE_FILE, type TraceRead } from '../../../files/trace/ndjson.ts'
import { engineLoaders } from '../../core/open/engines.ts'
import { readHistory } from '../../inspect/client/read-history.ts'
import { readProgramFile } from '../../play/program/read-program-file.ts'
import { findScenario } from '../../core/open/find-scenario.ts'
import type { OpenedProgram } from '../../../ui/lab-view.ts'
import type { PageState } from '../../core/state.ts'
import { isTextbookHistory } from '../../../check/textbook/read.ts'

type Foreign = NonNullable<PageState['foreign']>
type Configured = { lab: string; configFile: ConfigFile }
type Typed = { typed: string }
type Recorded = { recording: Uint8Array }
type Programmed = { opened: OpenedProgram }
type Opened = Extract<ScenarioRead, { ok: true }>['value']

/**
 * Reads a dropped or chosen file. Errors give the file, the position if known, and the actual and expected values.
 * Import this lazily, because it pulls in the YAML parser.
 */
export async function readUpload(
  files: readonly File[],
): Promise<
  Result<Opened | Sided | Foreign | SharedRead | TraceRead | Configured | Programmed | OpenedScript | Recorded | Typed>
> {
  const [file] = files
  if (file === undefined || files.length > 1) return fail(`Expected one scenario file, found ${files.length} files`)
  const bytes = await bytesOf(file)
  if (!bytes.ok) return bytes
  const opened = readOpenedFile(bytes.value, file.name)
  if (!opened.ok) return opened
  switch (opened.value.type) {
    case 'run':
      return ok(await readShared(engineLoaders, opened.value.data, findScenario, file.name))
    case 'recording':
      return ok({ recording: opened.value.bytes })
    case 'script':
      return ok(opened.value)
    case 'trace':
      return ok(opened.value.trace)
    case 'history':
      return await readForeign(opened.value.text, file.name)
    case 'config': {
      const { readConfigFile } = await import('../../play/config-file/read-config-file.ts')
      return await readConfigFile(opened.value.text, file.name)
    }
    case 'scenario':
      return (
        (await readProgramFile(opened.value.text, file.name)) ??
        (await readSidesFile(engineLoaders, opened.value.text, file.name)) ??
        (await readScenarioFile(engineLoaders, opened.value.text, file.name))
      )
  }
}

async function readForeign(text: string, name: string): Promise<Result<Foreign | Typed>> {
  if (isTextbookHistory(text)) {
    const tooLarge = sizeProblem(name, 'a typed history', text.length)
    return tooLarge === null ? ok({ typed: text }) : fail(tooLarge)
  }
  const read = await readHistory(text, name)
  return read.ok ? ok({ name, ...read.value }) : read
}

/** Reading fails if the file was deleted after it was chosen, or if it is really a folder. */
async function bytesOf(file: File): Promise<Result<Uint8Array>> {
  const tooLarge = sizeProblem(file.name, 'a file', file.size, MAX_TRACE_FILE)
  if (tooLarge !== null) return fail(tooLarge)
  try {
    return ok(new Uint8Array(await file.arrayBuffer()))
  } catch {
    return fail(`${file.name}: expected a file with a scenario or a history, found one that cannot be read`)
  }
}

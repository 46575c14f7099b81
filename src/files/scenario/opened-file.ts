import { withoutFences } from '../../base/code-fence.ts'
import { asText, decodeText, latin1Text, roughText } from '../../base/decode-text.ts'
import { fail, ok, type Result } from '../../base/result.ts'
import { isHistoryJson } from '../../check/formats/history-file.ts'
import { parseJson } from './json-text.ts'
import { looksLikeProperties } from '../../features/definition/properties-text.ts'
import { MAX_SQL_CHARACTERS, sizeProblem } from './limits.ts'
import { MAX_TRACE_FILE, readTrace, type TraceRead } from '../trace/ndjson.ts'
import { isTextbookHistory } from '../../check/textbook/read.ts'

/** The contents of a file opened on the page or the command line. */
export type OpenedFile =
  | { type: 'run'; data: unknown }
  | { type: 'recording'; bytes: Uint8Array }
  | { type: 'trace'; trace: TraceRead }
  | { type: 'history'; text: string }
  /** Settings of a real system, for the lab that models it. */
  | { type: 'config'; text: string }
  | { type: 'scenario'; text: string }
  | OpenedScript

/** A script in the language of a real system, and the lab that runs it. */
export type OpenedScript = { type: 'script'; lab: string; text: string }

/** The first line of a recording has these words and the number of its format. */
export const RECORDING_START = 'netsplit recording '

/** Detects a file's type from its content, using the name only as a hint. */
export function readOpenedFile(bytes: Uint8Array, name: string): Result<OpenedFile> {
  const tooLarge = sizeProblem(name, 'a file', bytes.length, MAX_TRACE_FILE)
  if (tooLarge !== null) return fail(tooLarge)
  if (String.fromCharCode(...bytes.subarray(0, RECORDING_START.length)) === RECORDING_START)
    return ok({ type: 'recording', bytes })
  if (isOversizedSql(bytes, name))
    return fail(`${name}: expected at most ${MAX_SQL_CHARACTERS} characters of SQL, found ${bytes.length} bytes`)
  const type = typeOf(roughText(bytes), name)
  if (type === 'config') return readConfig(bytes, name)
  // As in marking, an odd byte in a program's comment does no harm.
  const decoded = /\.m?js$/i.test(name) ? asText(roughText(bytes), name) : decodeText(bytes, name)
  if (!decoded.ok) return decoded
  const text = decoded.value
  if (type === 'script') return ok({ type, lab: 'transactions', text })
  if (type === 'history') return ok({ type, text })
  if (type === 'trace') {
    const trace = readTrace(text, name)
    return trace.ok ? ok({ type, trace: trace.value }) : trace
  }
  const tooBig = sizeProblem(name, /"netsplit"\s*:\s*"run"/.test(text) ? 'a saved run' : 'a scenario', bytes.length)
  if (tooBig !== null) return fail(tooBig)
  const data = runIn(text)
  return ok(data === null ? { type, text } : { type: 'run', data })
}

/** A saved run counts as a scenario until it is parsed. */
function typeOf(text: string, name: string): 'script' | 'history' | 'trace' | 'config' | 'scenario' {
  if (looksLikeSql(text, name)) return 'script'
  if (isHistoryJson(text) || (isTextbookHistory(text) && !OWN_FIELD.test(text))) return 'history'
  if (isTrace(text) || TRACE_NAME.test(name)) return 'trace'
  if (CONFIG_NAME.test(name) || looksLikeProperties(text) || looksLikeDeployment(text, name)) return 'config'
  return HISTORY_NAME.test(name) && !SCENARIO_START.test(text) ? 'history' : 'scenario'
}

/** Looks only at the start, because the text of a whole dump may not fit into memory. */
function isOversizedSql(bytes: Uint8Array, name: string): boolean {
  // A character or a byte order mark has at most four bytes.
  if (bytes.length <= 4 * (MAX_SQL_CHARACTERS + 1)) return false
  return looksLikeSql(roughText(bytes.subarray(0, 80_000)), name)
}

/** A `.sql` file, or a transcript or notes with a line that begins with a statement, perhaps after a prompt. */
function looksLikeSql(text: string, name: string): boolean {
  if (/\.sql(\.txt)?$/i.test(name)) return true
  const start = text.slice(0, 20_000)
  return !/\.(ya?ml|\w*json\w*|m?js|log|edn|properties)$/i.test(name) && !OWN_FIELD.test(start) && SQL_LINE.test(start)
}

const SQL_LINE =
  /^(?:[\w*=-]{1,40}[#>:] )?(?:create table \w|begin ?;|start transaction|update \w+ set \w|select .{1,200} from \w)/im

const TRACE_NAME = /\.(ndjson|jsonl)$/i
/** Jepsen’s logs and EDN. */
const HISTORY_NAME = /\.(log|edn|txt)$/i
/** Notepad adds `.txt` to the name of every file. */
const SCENARIO_START = /^\s*(?:#[^\n]*\s+)*(?:---\s+)?(?:\{\s*)?["']?(?:format|lab|title|\$schema|netsplit)["']?\s*:/

/**
 * Kafka reads a `.properties` file as ISO 8859-1 (`Utils.loadProps`). The other forms are UTF-8, and the settings that
 * count are ASCII, so an odd byte in a comment does no harm.
 */
function readConfig(bytes: Uint8Array, name: string): Result<OpenedFile> {
  const tooBig = sizeProblem(name, 'a file of settings', bytes.length)
  if (tooBig !== null) return fail(tooBig)
  const text = asText(CONFIG_NAME.test(name) ? latin1Text(bytes) : roughText(bytes), name)
  return text.ok ? ok({ type: 'config', text: text.value }) : text
}

const CONFIG_NAME = /\.properties$/i

/** Detects YAML or JSON of Spring, Compose, Kubernetes or Helm, and the output of `kafka-topics.sh --describe`. */
function looksLikeDeployment(text: string, name: string): boolean {
  const start = text.slice(0, 1_000_000)
  if (/\.(m?js|sql|edn)$/i.test(name) || OWN_FIELD.test(start)) return false
  return /\bPartitionCount:/.test(start) || (!/\.log$/i.test(name) && DEPLOYMENT_FIELD.test(start))
}

/** A field of a scenario, a run or an exercise. */
const OWN_FIELD = /(?:^|[{,]\s*)["']?(?:lab|sides|until|script|netsplit|exercise|task)["']?\s*:/m
const DEPLOYMENT_FIELD =
  /(?:^[ \t]*|[{,]\s*)["']?(?:spring|services|apiVersion|env|environment|kafka|acks)["']?:|^[ \t]*- name: ["']?[A-Z]+_/m

const isTrace = (text: string): boolean => /^\s*\{\s*"netsplit"\s*:\s*"trace"/.test(text)

/** Parses JSON that claims to be a run, without validating it. Null for any other text. */
function runIn(text: string): unknown {
  if (!text.includes('"netsplit"')) return null
  const data = parseJson(withoutFences(text))
  return typeof data === 'object' && data !== null && 'netsplit' in data ? data : null
}

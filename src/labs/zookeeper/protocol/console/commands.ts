import { closest, distance } from 'fastest-levenshtein'
import type { Operation, Outcome, Step, Steps } from '../client/state.ts'
import { parseAcl } from '../data/acl.ts'
import { childOf, pathProblem } from '../data/paths.ts'
import { type ErrorCode, failure, type Result, type Success, type WatchKind } from '../data/requests.ts'
import { type Arguments, commandOf, MAX_LINE, parseArguments, REMOVED, wordsOf } from './parse.ts'
import { errorText, exceptionText, notFoundLines, statLines, SYNTAX, USAGE } from './print.ts'

// The commands of zkCli 3.8.0. Each makes the requests that the real one makes, and prints what it prints.

/** Ends a command with this message. */
class Stop extends Error {}

interface Call extends Arguments {
  readonly path: string
  readonly out: string[]
  /** The result of the latest request. */
  result: Result
}

interface Command {
  readonly options: string
  readonly needs: number
  /** The old form with one more argument, and the form that replaces it. */
  readonly deprecated?: readonly [old: string, current: string]
  run(call: Call): Steps<void>
}

const COMMANDS: Readonly<Record<string, Command>> = {
  create: { options: 'esct:', needs: 1, run: create },
  get: { options: 'sw', needs: 1, deprecated: ['[watch]', '[-s] [-w]'], run: get },
  set: { options: 'sv:', needs: 2, run: set },
  ls: { options: 'swR', needs: 1, deprecated: ['[watch]', '[-w]'], run: ls },
  stat: { options: 'w', needs: 1, deprecated: ['[watch]', '[-w]'], run: stat },
  delete: { options: 'v:', needs: 1, deprecated: ['[version]', '[-v version]'], run: remove },
  deleteall: { options: 'b:', needs: 1, run: deleteAll },
  getAcl: { options: 's', needs: 1, run: getAcl },
  setAcl: { options: 'sv:R', needs: 2, run: setAcl },
  addauth: { options: '', needs: 1, run: addAuth },
  sync: { options: '', needs: 1, run: sync },
  getEphemerals: { options: '', needs: 0, run: getEphemerals },
  getAllChildrenNumber: { options: '', needs: 1, run: countChildren },
  removewatches: { options: 'cdal', needs: 1, run: removeWatches },
}

export const COMMAND_NAMES = [...Object.keys(COMMANDS), 'close', 'connect']
const AVAILABLE = `This console has: ${COMMAND_NAMES.join(', ')}`

/** The operation itself or, for a console line, its first request. */
export function requestOf(operation: Operation): Exclude<Operation, { type: 'console' }> | null {
  if (operation.type !== 'console') return operation
  const first = consoleSteps(operation.line, true).next()
  // `ls -R` and `setAcl -R` start with a read, but end with another result.
  return first.done === true || first.value.type === 'connect' || / -\w*R/.test(operation.line) ? null : first.value
}

export function* consoleSteps(line: string, isOpen: boolean, helps = true): Steps<Outcome> {
  const local = (text: string): Outcome => ({ ...failure('BadArguments'), text })
  if (line.length > MAX_LINE) return local(`The line has ${line.length} characters; the limit is ${MAX_LINE}.`)
  const [name, ...words] = wordsOf(commandOf(line))
  if (name === undefined) return { type: 'ok', zxid: 0 }
  if (REMOVED.includes(name)) return local(notFoundLines(name).join('\n'))
  if (helps && name === 'help') return { type: 'ok', zxid: 0, text: [...USAGE, AVAILABLE].join('\n') }
  if (helps && !Object.hasOwn(SYNTAX, name)) return local(notFoundText(name.slice(0, 60)))
  if (!COMMAND_NAMES.includes(name)) return local(`${name.slice(0, 60)} is not modelled. ${AVAILABLE}`)
  if (name === 'connect') {
    if (isOpen) yield { type: 'closeSession' }
    return yield { type: 'connect', server: words[0] ?? '' }
  }
  if (!isOpen) return local('Not connected')
  const command = COMMANDS[name]
  return command === undefined ? yield { type: 'closeSession' } : yield* run(name, command, words)
}

function notFoundText(name: string): string {
  const names = [...COMMAND_NAMES, 'help', ...Object.keys(SYNTAX)]
  const lowerCase = names.map((one) => one.toLowerCase())
  const nearest = closest(name.toLowerCase(), lowerCase)
  const isNear = distance(name.toLowerCase(), nearest) <= (name.length > 3 ? 2 : 1)
  const hint = isNear ? `Did you mean ${names[lowerCase.indexOf(nearest)]}?` : 'Type help for the commands.'
  return `Command not found: ${name}. ${hint}`
}

function* run(name: string, command: Command, words: readonly string[]): Steps<Outcome> {
  const out: string[] = []
  let parsed = parseArguments(words, command.options)
  if (typeof parsed !== 'string' && command.deprecated !== undefined && parsed.values.length > 1) {
    const [old, current] = command.deprecated
    out.push(`'${name} path ${old}' has been deprecated. Please use '${name} ${current} path' instead.`)
    if (old === '[watch]') parsed = parseArguments(words.with(1, '-w'), command.options)
  }
  if (typeof parsed !== 'string' && parsed.values.length < command.needs) parsed = `${name} ${SYNTAX[name]}`
  if (typeof parsed === 'string') return { ...failure('BadArguments'), text: [...out, parsed].join('\n') }
  const call: Call = { ...parsed, path: parsed.values[0] ?? '/', out, result: failure('BadArguments') }
  try {
    yield* command.run(call)
  } catch (error) {
    if (!(error instanceof Stop)) throw error
    out.push(error.message)
  }
  return out.length === 0 ? call.result : { ...call.result, text: out.join('\n') }
}

/** Makes a request, and returns its error or null. A bad path never leaves the client. */
function* attempt(call: Call, step: Step): Steps<ErrorCode | null> {
  const problem = 'path' in step ? pathProblem(step.path, 'sequential' in step && step.sequential) : null
  if (problem !== null) throw new Stop(problem)
  const result = 'acl' in step && step.acl?.length === 0 ? failure('InvalidACL') : yield step
  call.result = result
  return result.type === 'ok' ? null : result.type === 'failed' ? result.error : 'ConnectionLoss'
}

function* ask(call: Call, step: Step & { path: string }): Steps<Success> {
  const error = yield* attempt(call, step)
  if (call.result.type === 'ok') return call.result
  const path = 'acl' in step && step.acl?.length === 0 ? null : step.path
  if (error === 'InvalidACL' && step.type === 'create') call.out.push(exceptionText(error, path))
  throw new Stop(errorText(error ?? 'ConnectionLoss', path))
}

function printStat({ out, options }: Call, result: Success, always = false): void {
  if (result.stat !== undefined && (always || options.has('s'))) out.push(...statLines(result.stat))
}

function integer({ options }: Call, letter: string, otherwise: number): number {
  const text = options.get(letter)
  if (text !== undefined && !/^[-+]?\d{1,10}$/.test(text))
    throw new Stop(`-${letter} argument must be ${letter === 't' ? 'a long' : 'an int'} value`)
  return Number(text ?? otherwise)
}

function aclOf({ out }: Call, text: string) {
  const { acl, warnings } = parseAcl(text)
  out.push(...warnings)
  return acl
}

function* create(call: Call): Steps<void> {
  const { path, options, values } = call
  const ephemeral = options.has('e')
  const sequential = options.has('s')
  const container = options.has('c')
  if (container && (ephemeral || sequential))
    throw new Stop('-c cannot be combined with -s or -e. Containers cannot be ephemeral or sequential.')
  if (options.has('t')) {
    integer(call, 't', 0)
    if (ephemeral || container)
      throw new Stop(`TTLs cannot be used with ${ephemeral ? 'Ephemeral' : 'Container'} znodes`)
    throw new Stop(pathProblem(path, sequential) ?? `KeeperErrorCode = Unimplemented for ${path}`)
  }
  const mode = ephemeral ? 'ephemeral' : container ? 'container' : 'persistent'
  const acl = values[2] === undefined ? {} : { acl: aclOf(call, values[2]) }
  const created = yield* ask(call, { type: 'create', path, data: values[1] ?? null, mode, sequential, ...acl })
  call.out.push(`Created ${created.path}`)
}

function* get(call: Call): Steps<void> {
  const result = yield* ask(call, { type: 'getData', path: call.path, watch: call.options.has('w') })
  call.out.push(result.data ?? 'null')
  printStat(call, result)
}

function* set(call: Call): Steps<void> {
  const { path, values } = call
  printStat(call, yield* ask(call, { type: 'setData', path, data: values[1] ?? '', version: integer(call, 'v', -1) }))
}

function* ls(call: Call): Steps<void> {
  const watch = call.options.has('w')
  if (call.options.has('R')) return yield* visit(call, watch, null)
  const result = yield* ask(call, { type: 'getChildren', path: call.path, watch })
  call.out.push(`[${result.names?.toSorted().join(', ')}]`)
  printStat(call, result)
}

function* stat(call: Call): Steps<void> {
  printStat(call, yield* ask(call, { type: 'exists', path: call.path, watch: call.options.has('w') }), true)
}

function* remove(call: Call): Steps<void> {
  yield* ask(call, { type: 'delete', path: call.path, version: integer(call, 'v', -1) })
}

/** Lists the subtree level by level, and deletes it from the end, one transaction for each batch. */
function* deleteAll(call: Call): Steps<void> {
  const asked = integer(call, 'b', 1000)
  const paths = [call.path]
  for (const path of paths) {
    const { names = [] } = yield* ask(call, { type: 'getChildren', path })
    paths.push(...names.map((name) => childOf(path, name)))
  }
  const rest = paths.toReversed()
  while (rest.length > 0) {
    const error = yield* attempt(call, { type: 'multi', paths: rest.splice(0, asked > 0 ? asked : rest.length) })
    if (error !== null) throw new Stop('Failed to delete some node(s) in the subtree!')
  }
}

function* getAcl(call: Call): Steps<void> {
  const result = yield* ask(call, { type: 'getACL', path: call.path })
  for (const { scheme, id, perms } of result.acl ?? []) call.out.push(`'${scheme},'${id}\n: ${perms}`)
  printStat(call, result)
}

function* setAcl(call: Call): Steps<void> {
  const request = { type: 'setACL', acl: aclOf(call, call.values[1] ?? ''), version: integer(call, 'v', -1) } as const
  if (!call.options.has('R')) return printStat(call, yield* ask(call, { ...request, path: call.path }))
  // zkCli prints these errors without line breaks.
  let errors = ''
  try {
    yield* visit(call, false, function* (path) {
      const error = yield* attempt(call, { ...request, path })
      if (error !== null) errors += exceptionText(error, request.acl.length === 0 ? null : path)
    })
  } catch (error) {
    throw error instanceof Stop ? new Stop(errors + error.message) : error
  }
  if (errors !== '') call.out.push(errors)
}

/** Visits a znode, then all its children, then their subtrees. Without an `action` it prints the paths. */
function* visit(call: Call, watch: boolean, action: ((path: string) => Steps<void>) | null): Steps<void> {
  function* each(paths: readonly string[]): Steps<void> {
    if (action === null) call.out.push(...paths)
    else for (const path of paths) yield* action(path)
  }
  function* below(path: string): Steps<void> {
    const error = yield* attempt(call, { type: 'getChildren', path, watch })
    if (error !== null && error !== 'NoNode') throw new Stop(errorText(error, path))
    const children = (call.result.type === 'ok' ? (call.result.names ?? []) : [])
      .toSorted()
      .map((name) => childOf(path, name))
    yield* each(children)
    for (const child of children) yield* below(child)
  }
  yield* ask(call, { type: 'getData', path: call.path, watch })
  yield* each([call.path])
  yield* below(call.path)
}

function* addAuth(call: Call): Steps<void> {
  yield* attempt(call, { type: 'auth', scheme: call.path, credentials: call.values[1] ?? null })
}

function* sync(call: Call): Steps<void> {
  const error = yield* attempt(call, { type: 'sync', path: call.path })
  call.out.push(error === null ? 'Sync is OK' : 'Sync has failed. rc=-4')
}

function* getEphemerals(call: Call): Steps<void> {
  const { names = [] } = yield* ask(call, { type: 'getEphemerals', path: call.path })
  call.out.push(`[${names.join(', ')}]`)
}

function* countChildren(call: Call): Steps<void> {
  const { count } = yield* ask(call, { type: 'getAllChildrenNumber', path: call.path })
  call.out.push(String(count))
}

function* removeWatches(call: Call): Steps<void> {
  const { path, options } = call
  const data: WatchKind[] = ['data', 'exists']
  const kinds: WatchKind[] = options.has('c') ? ['children'] : options.has('d') ? data : [...data, 'children']
  yield* ask(call, { type: 'removeWatches', path, kinds, local: options.has('l') })
}

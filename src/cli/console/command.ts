import { createInterface } from 'node:readline'
import { decodeText, encodingOf } from '../../base/decode-text.ts'
import { readConfig } from '../../features/definition/config.ts'
import { configFileLines } from '../../features/definition/config-file.ts'
import type { LabConsole } from '../../features/definition/console.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import { plural } from '../../kit/text.ts'
import { BadInput, orBadInput } from '../bad-input.ts'
import type { Given } from '../command-list.ts'
import { nameOf, openFile, STDIN } from '../files.ts'
import { currentIo, processIo } from '../io.ts'
import { configReaders, labsOnDisk } from '../loaders.ts'
import { complain, lineText } from '../print.ts'

/** Input that waits for the end of its line may be this large. */
const MAX_PENDING_BYTES = 20_000_000
const NEWLINE = 0x0a

/** `console LAB [--config FILE]`: the real system's command-line client, on a simulated cluster. */
export async function consoleCommand(rest: readonly string[], options: Given<'config'>): Promise<number> {
  const [name = '', surplus] = rest
  const labs = labsOnDisk()
  const lab = surplus === undefined && Object.hasOwn(labs, name) ? await labs[name]?.() : undefined
  if (lab?.console === undefined) {
    const all = await Promise.all(Object.values(labs).map((load) => load()))
    const names = all.flatMap((one) => (one.console === undefined ? [] : [one.id]))
    throw new BadInput(
      `console: expected ${names.join(' or ')}, found ${rest.length === 0 ? 'nothing' : `“${rest.join(' ')}”`}`,
    )
  }
  const open = await lab.console()
  const settings = options.config === undefined ? undefined : await settingsOf(lab, options.config)
  const session = open(settings?.config, settings?.servers)
  const skipped = await play(session, currentIo() === processIo && process.stdin.isTTY ? typed(session) : piped())
  if (skipped > 0) complain(`Skipped ${plural(skipped, 'line')} of pasted output.`)
  return 0
}

/** Returns the number of lines that were skipped as output. */
async function play(session: LabConsole, input: AsyncIterable<readonly string[]>): Promise<number> {
  let isPasted = false
  let skipped = 0
  for await (const lines of input) {
    isPasted = lines.length > 0 && (isPasted || lines.some((line) => session.hasPrompt(line)))
    for (const line of lines.filter((one) => one.trim() !== '')) {
      if (isPasted && session.isPastedOutput(line)) skipped++
      else if (session.isQuit(line)) return skipped
      else show(session.run(line))
    }
  }
  return skipped
}

function show(answer: string): void {
  if (answer !== '') currentIo().out(`${answer.replace(/[^\t\n]+/g, lineText)}\n`)
}

/** A pause between two lines ends a paste, which an empty batch reports. */
async function* typed(session: LabConsole): AsyncGenerator<readonly string[]> {
  const terminal = createInterface({ input: process.stdin, output: process.stdout, prompt: session.prompt() })
  let answeredAt = 0
  try {
    terminal.prompt()
    for await (const line of terminal) {
      if (performance.now() - answeredAt > 300) yield []
      yield [line]
      answeredAt = performance.now()
      terminal.setPrompt(session.prompt())
      terminal.prompt()
    }
  } finally {
    terminal.close()
  }
}

/** Yields complete lines as they arrive. UTF-16 is read to its end first. */
async function* piped(): AsyncGenerator<readonly string[]> {
  let pending = Buffer.alloc(0)
  for await (const chunk of currentIo().stdin()) {
    pending = Buffer.concat([pending, chunk])
    const end = encodingOf(pending) === 'utf-8' ? pending.lastIndexOf(NEWLINE) + 1 : 0
    if (end > 0) yield linesOf(pending.subarray(0, end))
    pending = pending.subarray(end)
    if (pending.length > MAX_PENDING_BYTES)
      throw new BadInput('standard input: expected lines of commands, found over 20 MB in one piece')
  }
  yield linesOf(pending)
}

const linesOf = (bytes: Uint8Array): string[] => orBadInput(decodeText(bytes, 'standard input')).split(/\r\n|\r|\n/)

async function settingsOf(lab: AnyLab, file: string): Promise<{ config: object; servers: number }> {
  if (file === STDIN) throw new BadInput('--config: expected a file, found standard input, which has the commands')
  const reader = await configReaders()[lab.id]?.()
  if (reader === undefined) throw new BadInput(`--config: the ${lab.id} lab reads no settings`)
  const opened = await openFile(file, `a file with settings of ${reader.system}`)
  if (!('text' in opened) || !reader.recognises(opened.text))
    throw new BadInput(`${nameOf(file)}: expected settings of ${reader.system}, such as key=value`)
  const read = orBadInput(reader.read(opened.text, nameOf(file)))
  const config = readConfig(lab, { ...read.implied, ...read.config }, [])
  if (!config.ok) throw new BadInput(`${nameOf(file)}: ${config.error.replace('setup.config.', '')}`)
  complain(configFileLines(read).join('\n'))
  return { config: config.value, servers: read.servers }
}

import { Command, Option, type OptionValues } from 'commander'
import { BadInput } from './bad-input.ts'
import { type CommandEntry, COMMANDS } from './command-list.ts'
import { packageVersion } from './files.ts'
import { currentIo } from './io.ts'
import { complain, paint } from './print.ts'

type Start = (entry: CommandEntry, args: readonly string[], options: OptionValues) => Promise<void>

const WIDTH = 110
const REPEATABLE = new Set(['node', 'vary', 'set'])
export const EXIT_CODES =
  'Exit codes: 0 passed, 1 failed, 2 bad input, 3 no verdict (search, maelstrom), 130 interrupted. Messages go to standard error.'

/** The parser of the command line. It throws `CommanderError` after it has printed help, the version or an error. */
export function parserOf(start: Start): Command {
  const parser = new Command('netsplit')
    .description(`A distributed-systems lab. “netsplit help COMMAND” explains a command.\n${EXIT_CODES}`)
    .usage('COMMAND [options]')
    .version(packageVersion(), '--version', 'print the version')
    .helpOption('-h, --help', 'print this help')
    .helpCommand('help [COMMAND]', 'explain a command')
    .exitOverride()
    .configureHelp({
      helpWidth: WIDTH,
      subcommandTerm: (command) => `${command.name()} ${command.usage().replace('[options]', '')}`.trim(),
      styleTitle: (text) => paint('bold', text),
      styleOptionText: (text) => paint('cyan', text),
    })
    .configureOutput({
      writeOut: (text) => currentIo().out(text),
      writeErr: (text) => currentIo().err(text),
      outputError: (text) => complain(text.replace(/^error: /, '').trimEnd()),
      getOutHasColors: () => currentIo().hasColors,
      getErrHasColors: () => false,
    })
  for (const entry of COMMANDS) {
    const command = parser
      .command(entry.name)
      .usage(`${entry.takes} [options]`.trim())
      .summary(entry.summary)
      .description([sentence(entry.summary), entry.details].join(' ').trim())
      .showHelpAfterError(`“netsplit help ${entry.name}” lists its options.`)
      // Each command checks its own arguments, and can say more about them.
      .allowExcessArguments()
      .addHelpText('after', () => examplesOf(entry))
      .action(() => start(entry, command.args, command.opts()))
    for (const [flags, help] of Object.entries(entry.options)) command.addOption(optionOf(entry.name, flags, help))
  }
  return parser
}

export const sentence = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1)}.`

const examplesOf = ({ name, examples }: CommandEntry): string =>
  `\n${paint('bold', 'Examples:')}${examples.map((example) => `\n  netsplit ${name} ${example}`).join('')}`

function optionOf(command: string, flags: string, help: string): Option {
  const option = new Option(flags, help)
  if (!option.required) return option
  return option.argParser((value: string, earlier: string | undefined) => {
    if (value.startsWith('--')) throw new BadInput(`${option.long}: expected a value, found the option “${value}”`)
    if (earlier === undefined) return value
    if (REPEATABLE.has(option.name())) return `${earlier},${value}`
    if (option.long === '--config')
      throw new BadInput('--config: expected one file, found several; put the settings into one')
    const twice = `${option.long}: expected one value, found “${earlier}” and “${value}”`
    if (command === 'search') throw new BadInput(`${twice}; give the option once`)
    // Scripts may rely on a later value overriding an earlier one.
    if (value !== earlier) complain(`${twice}; using “${value}”`)
    return value
  })
}

/** Options may come before the command, as in `netsplit --json run FILE`. Commander expects them after it. */
export function commandFirst(args: readonly string[]): string[] {
  const flags = COMMANDS.flatMap(({ options }) => Object.keys(options))
  const hasValue = (word: string | undefined): boolean => flags.some((flag) => flag.includes(`${word} <`))
  const place = args.findIndex((word, i) => !word.startsWith('-') && !hasValue(args[i - 1]))
  return place <= 0 ? [...args] : [args[place] as string, ...args.toSpliced(place, 1)]
}

import { CommanderError } from 'commander'
import { badInputText } from './bad-input.ts'
import { type Io, withIo } from './io.ts'
import { commandFirst, parserOf } from './parser.ts'
import { complain, printText } from './print.ts'
import { trustPrograms } from './program/labs.ts'

/** Runs a command line and returns its exit code. */
export function main(args: readonly string[], io: Io): Promise<number> {
  return withIo(io, async () => {
    try {
      return await dispatch(args)
    } catch (error) {
      // Commander has printed its message.
      if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : 2
      complain(badInputText(error))
      return 2
    }
  })
}

async function dispatch(args: readonly string[]): Promise<number> {
  let code = 2
  const parser = parserOf(async (entry, rest, options) => {
    trustPrograms(options['trust'] === true)
    code = await (await entry.load())(rest, options as never)
  })
  if (args.length === 0) printText(parser.helpInformation().trimEnd())
  else await parser.parseAsync(commandFirst(args), { from: 'user' })
  return code
}

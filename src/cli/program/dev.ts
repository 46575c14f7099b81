import { unwatchFile, watchFile } from 'node:fs'
import type { ServerResponse } from 'node:http'
import type { SavedProgram } from '../../files/exercise/exercise.ts'
import { BadInput, badInputText } from '../bad-input.ts'
import type { Given } from '../command-list.ts'
import { type Also, servePage } from '../page-server.ts'
import { complain } from '../print.ts'
import { interrupted, readPort } from '../serve.ts'
import { exercisePath, problemLines, readBoth } from './read.ts'

type Options = Given<'exercise' | 'port'>

/** `dev PROGRAM --exercise NAME [--port N]`: serves the page, which runs the program again after each save. */
export async function devCommand(files: readonly string[], options: Options): Promise<number> {
  const port = readPort(options.port)
  const program = await followFile(files, options)
  const page = await servePage(port, program.answer)
  console.log(`${page.url}?lab=workbench&dev (Ctrl-C ends it)`)
  await interrupted()
  program.close()
  await page.close()
  return 0
}

/** Editors often replace a file instead of changing it, so its path is polled. */
const LOOKS_EVERY_MS = 100

/** Streams the files to each page that requests `/saved-program`, at once and after each save. */
export async function followFile(
  files: readonly string[],
  { exercise }: Options,
): Promise<{ answer: Also; close(): void }> {
  const [file] = files
  if (file === undefined)
    throw new BadInput('dev: expected a program, as in netsplit dev broadcast.js --exercise broadcast')
  const pages = new Set<ServerResponse>()
  let saved = await readBoth('dev', files, exercise)
  tell(saved)
  const look = async (): Promise<void> => {
    try {
      saved = await readBoth('dev', files, exercise)
      tell(saved)
      for (const page of pages) page.write(eventOf(saved))
    } catch (error) {
      // Between two saves a file may be gone, or an exercise half written.
      complain(badInputText(error))
    }
  }
  const paths = [file, exercisePath(exercise ?? '')]
  for (const path of paths) watchFile(path, { interval: LOOKS_EVERY_MS }, () => void look())
  return {
    answer(path, response) {
      if (path !== '/saved-program') return false
      response.writeHead(200, { 'content-type': 'text/event-stream', 'cache-control': 'no-store' })
      response.on('close', () => pages.delete(response))
      pages.add(response)
      response.write(eventOf(saved))
      return true
    },
    close() {
      for (const path of paths) unwatchFile(path)
    },
  }
}

const eventOf = (saved: SavedProgram): string => `data: ${JSON.stringify(saved)}\n\n`

function tell(saved: SavedProgram): void {
  const problems = problemLines(saved)
  if (problems.length > 0) complain(problems.join('\n'))
  else console.log(`${saved.name} has no errors`)
}

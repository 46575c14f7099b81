import type { Run } from '../../../kernel/run.ts'
import type { LabTypes } from '../../../kernel/types.ts'

type Made = Pick<Run<LabTypes>, 'lab' | 'setup' | 'commands'>

/** The runs that files and links have opened in this page. */
const opened = new Set<string>()

/** A script adds its commands while the run is only watched. */
const keyOf = ({ lab, setup, commands }: Made, branches: number): string =>
  JSON.stringify([
    lab,
    setup,
    branches,
    commands.flatMap(({ at, command, scripted }) => (scripted ? [] : [at, command.type])),
  ])

/** `isOwn` is set for a stored run that holds the user's work. */
export function noteOpened(run: Made, branches: number, isOwn = false): void {
  if (isOwn) opened.delete(keyOf(run, branches))
  else opened.add(keyOf(run, branches))
}

/** Whether the run is still as a file or a link gave it. */
export const isAsOpened = (run: Made, branches: number): boolean => opened.size > 0 && opened.has(keyOf(run, branches))

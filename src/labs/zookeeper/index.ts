import { lab } from './lab.ts'
import { openConsole } from './scripting/console.ts'

/**
 * Runs zkCli commands on a fresh ensemble, and returns what zkCli 3.8.0 prints for each line, watch events included.
 * Prompts are removed. If any line has one, lines that are not commands count as pasted output and give an empty string.
 */
export async function zookeeperConsole(lines: readonly string[]): Promise<string[]> {
  if (!Array.isArray(lines) || lines.some((line) => typeof line !== 'string'))
    throw new TypeError('lines: expected an array of strings, such as ["create /a 1", "get /a"]')
  const session = openConsole(lab)
  const isPasted = lines.some((line: string) => session.hasPrompt(line))
  return lines.map((line: string) => (isPasted && session.isPastedOutput(line) ? '' : session.run(line)))
}

import type { ToEngine } from '../../../engine/messages.ts'

/** The sources of users' programs in the runs that a message brings; null for a message that brings no run. */
export function programsIn(message: ToEngine): readonly string[] | null {
  switch (message.type) {
    case 'open':
      return sourcesIn(message.value.setup.config)
    case 'compare':
      return sourcesIn(...message.job.sides.map(({ value }) => value.setup.config))
    case 'whatIf':
      return 'run' in message.job
        ? sourcesIn(message.job.run.setup.config)
        : programsIn({ ...message, type: 'compare', job: message.job })
    case 'search':
    case 'survey':
      return sourcesIn(message.job.run.setup.config)
    case 'test':
      return sourcesIn(message)
    case 'mark':
      return message.job.type === 'program' ? sourcesIn(message.job) : []
    case 'hunt':
      return sourcesIn(message.huntTarget.config ?? {})
    case 'study':
      return []
    default:
      return null
  }
}

/** In every lab, a setting named `code` holds a program. */
export const sourcesIn = (...configs: readonly { code?: unknown }[]): string[] => [
  ...new Set(configs.flatMap(({ code }) => (typeof code === 'string' && code !== '' ? [code] : []))),
]

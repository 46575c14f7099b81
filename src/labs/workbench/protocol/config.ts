import { choice, type ConfigOf, count, defaultsOf, duration, ms, settingsOf, text } from '../../../kit/index.ts'
import { LONGEST_PROGRAM } from '../../../kit/programs.ts'
import { EXERCISES } from './exercise-names.ts'

export type WorkbenchConfig = ConfigOf<Settings>

const setting = settingsOf<WorkbenchConfig>()

export class Settings {
  exercise = setting(choice(EXERCISES)).with({
    default: 'broadcast',
    label: 'Exercise',
    says: 'Sets the clients’ requests and the checks.',
  })
  code = setting(text(LONGEST_PROGRAM)).with({
    default: '',
    label: 'Program',
    says: 'The source of the program that all servers run. Without one they run an example: the starter of “Broadcast”, or a program that echoes.',
  })
  patience = setting(duration(ms(1), ms(60_000))).with({
    default: ms(2_000),
    label: 'Client waits',
    says: 'After this long without an answer, a client gives up: it does not know what happened.',
    live: true,
    ofClients: true,
  })
  messageLimit = setting(count(0, 100_000_000)).with({
    default: 100_000,
    label: 'Largest message',
    says: 'A server crashes if it sends a message with more characters than this, as JSON. 0 means no limit.',
    live: true,
  })
  stateLimit = setting(count(0, 100_000_000)).with({
    default: 100_000,
    label: 'Largest state',
    says: 'A server crashes if its state holds more values than this: fields, items, and one for every 10 characters of a string. 0 means no limit.',
    live: true,
  })
}

export const DEFAULT_CONFIG: WorkbenchConfig = defaultsOf(Settings)

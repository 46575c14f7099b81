import { type ConfigOf, defaultsOf, duration, ms, seconds, settingsOf } from '../../../kit/index.ts'

export interface PingConfig extends ConfigOf<Settings> {
  mistakes: { readonly countEveryPong: boolean }
}

const setting = settingsOf<PingConfig>()

export class Settings {
  interval = setting(duration(ms(1), seconds(60))).with({
    default: ms(500),
    label: 'Ping every',
    says: 'Each server pings the next one in the ring this often.',
    live: true,
  })
  timeout = setting(duration(ms(1), seconds(60))).with({
    default: ms(200),
    label: 'Answer within',
    says: 'A ping without an answer for this long is missed. Below the round trip, every ping is.',
    live: true,
  })
  patience = setting(duration(ms(1), seconds(60))).with({
    default: ms(1000),
    label: 'Client waits',
    says: 'After this long without a report, the client gives up: the outcome is unknown.',
    live: true,
    ofClients: true,
  })
}

export const DEFAULT_CONFIG: PingConfig = { ...defaultsOf(Settings), mistakes: { countEveryPong: false } }

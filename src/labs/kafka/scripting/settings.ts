import { choice } from '../../../kit/index.ts'
import { ACKS } from '../protocol/config.ts'
import { CLIENTS } from './client-settings.ts'
import { CLUSTER } from './cluster-settings.ts'
import { fromKafka, type Settings } from './kafka-setting.ts'

const ofClients = (settings: Settings): Settings => settings.map((one) => ({ ...one, ofClients: true }))

/** The settings that users can change. The page always shows the first three. */
export const SETTINGS: Settings = [
  ...ofClients([
    {
      ...fromKafka(
        'acks',
        'acks',
        choice(ACKS),
        '“all” since 3.0',
        'A write waits for every in-sync replica (all), the leader alone (1), or nothing (0). A scenario may choose for each write.',
      ),
      perRequest: { field: 'acks', option: 'acks' },
    },
  ]),
  ...CLUSTER,
  ...ofClients(CLIENTS),
]

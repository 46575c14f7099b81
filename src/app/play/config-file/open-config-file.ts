import type { LabTypes } from '../../../kernel/types.ts'
import { readConfig } from '../../../features/definition/config.ts'
import type { ConfigFile } from '../../../features/definition/config-file.ts'
import { defaultSetup, freshRun } from '../../../features/definition/setup.ts'
import { withPresetOf } from '../../../files/scenario/under-config-file.ts'
import { actions } from '../../core/actions.ts'
import { DEFAULT_SEED } from '../../core/address/place.ts'
import { loadLab } from '../../core/open/catalogue.ts'
import { client } from '../../core/time/playback.ts'
import { enterLab } from '../../core/open/enter-lab.ts'
import { leaveLink } from '../../core/address/entries.ts'

/** Begins a run of the lab under these settings, and shows what was made of them. */
export async function openConfigFile({ lab: id, configFile }: { lab: string; configFile: ConfigFile }): Promise<void> {
  const lab = await loadLab(id)
  if (lab === null) return
  const real = withPresetOf(lab.engine, configFile)
  const config = readConfig(real, { ...configFile.implied, ...configFile.config }, [])
  if (!config.ok) {
    actions.say({ text: `${configFile.name}: ${config.error.replace('setup.config.', '')}.`, tone: 'bad' })
    return
  }
  leaveLink()
  const { defaults } = real
  enterLab(lab, { configFile, dialog: 'config', speed: defaults.speed * configFile.slower, playing: true })
  const setup = defaultSetup<LabTypes>(real, DEFAULT_SEED, configFile.servers, config.value)
  client.open(freshRun<LabTypes>(lab.engine, setup), [], [], defaults.opensAt)
}

import type { LabTypes } from '../../../kernel/types.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import type { Preset } from '../../../features/definition/parts/setting.ts'
import type { WorldView } from '../../../features/narration/world-view.ts'
import { actions } from '../../core/actions.ts'
import { isPreset, presetEffect, presetsOf } from './settings.ts'
import { Button } from '../../../ui/controls/buttons.tsx'

/** Settings that go together, applied to the run as it goes on. One that cannot change there begins a fresh run. */
export function Presets({ lab, world }: { lab: AnyLab; world: WorldView }) {
  const presets = presetsOf(lab, world)
  if (presets.length === 0) return null
  const current = presets.find((preset) => isPreset(preset, world))
  const apply = (preset: Preset<LabTypes>): void => {
    const { begin, commands = [] } = presetEffect(lab, preset, world)
    if (begin === undefined) actions.dispatchAll(commands)
    else actions.beginWith(begin)
  }
  return (
    <section className="presets" aria-labelledby="presets-title">
      <h3 id="presets-title">Presets</h3>
      <div className="presets-row row" role="group" aria-labelledby="presets-title">
        {presets.map((preset) => (
          <Button
            key={preset.name}
            className="small"
            aria-pressed={preset === current}
            title={preset.source === undefined ? preset.says : `${preset.says} (${preset.source})`}
            onClick={() => preset !== current && apply(preset)}
          >
            {preset.label}
          </Button>
        ))}
      </div>
      <p className="setting-says" aria-live="polite">
        {current === undefined ? 'Custom values.' : current.says}{' '}
        {current?.source !== undefined && <span>{current.source}</span>}
      </p>
    </section>
  )
}

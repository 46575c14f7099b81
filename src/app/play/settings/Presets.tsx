import type { LabTypes } from '../../../kernel/types.ts'
import type { AnyLab, Preset } from '../../../contract/definition/definition.ts'
import type { WorldView } from '../../../contract/narration/world-view.ts'
import { actions } from '../../core/actions.ts'
import { isPreset, presetCommands } from './settings.ts'

/** Settings that go together, applied to the run as it goes on. One that cannot change there begins a fresh run. */
export function Presets({ lab, world }: { lab: AnyLab; world: WorldView }) {
  const applies = (key: string) => lab.settings.find((one) => one.key === key)?.applies?.(world.config) ?? true
  // A preset for another variant of the lab would change nothing.
  const presets = ((lab.presets ?? []) as readonly Preset<LabTypes>[]).filter(({ config = {} }) => {
    const keys = Object.keys(config).filter((key) => key !== lab.variantSetting)
    return keys.length === 0 || keys.some(applies)
  })
  if (presets.length === 0) return null
  const current = presets.find((preset) => isPreset(preset, world))
  const apply = (preset: Preset<LabTypes>): void => {
    const { config = {} } = preset
    const fixed = Object.entries(config).filter(([key]) => lab.settings.some((one) => one.key === key && !one.live))
    const isFresh =
      preset.network === undefined &&
      preset.disk === undefined &&
      !isPreset({ ...preset, config: Object.fromEntries(fixed) }, world)
    if (isFresh) actions.beginWith({ config })
    else actions.dispatchAll(presetCommands(preset))
  }
  return (
    <section className="presets" aria-labelledby="presets-title">
      <h3 id="presets-title">Presets</h3>
      <div className="presets-row" role="group" aria-labelledby="presets-title">
        {presets.map((preset) => (
          <button
            key={preset.name}
            type="button"
            className="button small"
            aria-pressed={preset === current}
            title={preset.source === undefined ? preset.says : `${preset.says} (${preset.source})`}
            onClick={() => preset !== current && apply(preset)}
          >
            {preset.label}
          </button>
        ))}
      </div>
      <p className="setting-says" aria-live="polite">
        {current === undefined ? 'Custom values.' : current.says}{' '}
        {current?.source !== undefined && <span>{current.source}</span>}
      </p>
    </section>
  )
}

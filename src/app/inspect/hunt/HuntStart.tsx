import { useState } from 'react'
import { PROFILES } from '../../../hunt/profile.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import { useStore } from '../../core/store.ts'
import { startHunt } from './hunt-controller.ts'
import { PrimaryButton } from '../../../ui/controls/buttons.tsx'
import { Select } from '../../frame/fields/Select.tsx'
import { onSubmit } from '../../frame/controls/on-submit.ts'

const COUNTS = [100, 1_000, 10_000].map((value) => ({ value, label: `1 to ${value.toLocaleString('en')}` }))

/** The form that starts a hunt. */
export function HuntStart({ lab }: { lab: AnyLab }) {
  const [mistake, setMistake] = useState('')
  const [faults, setFaults] = useState('')
  const [count, setCount] = useState(1_000)
  const breaks = lab.mistakes.find(({ name }) => name === mistake)?.breaks
  const mistakes = [
    { value: '', label: `none: ${lab.about.title} as it is` },
    ...lab.mistakes.map(({ name, label }) => ({ value: name, label })),
  ]
  const start = () => {
    const config = programOnShow(lab)
    startHunt({ lab: lab.id, mistake: mistake || null, faults: faults || null, ...(config && { config }) }, count)
  }
  return (
    <form className="hunt-start stack" onSubmit={onSubmit(start)}>
      <label className="hunt-choice">
        <span>A mistake on purpose</span>
        <Select options={mistakes} value={mistake} onChange={setMistake} />
        {breaks !== undefined && <small className="dim">{breaks}</small>}
      </label>
      <label className="hunt-choice">
        <span>Faults</span>
        <Select options={faultOptions(mistake !== '')} value={faults} onChange={setFaults} />
      </label>
      <label className="hunt-choice">
        <span>Seeds</span>
        <Select options={COUNTS} value={count} onChange={setCount} />
      </label>
      <PrimaryButton type="submit">Hunt</PrimaryButton>
    </form>
  )
}

/** The settings that make a hunt use the user's current program. Null for labs without programs. */
function programOnShow(lab: AnyLab): Record<string, unknown> | null {
  if (lab.withPrograms === undefined) return null
  const { exercise, code }: { exercise?: string; code?: string } = useStore.getState().run?.setup.config ?? {}
  return { exercise, code }
}

/** Without a mistake, the profile `swarm` is the default. */
function faultOptions(hasMistake: boolean) {
  const all = Object.entries(PROFILES).map(([value, { says }]) => ({ value, label: says }))
  if (hasMistake) return [{ value: '', label: 'those that suit the mistake' }, ...all]
  return [{ value: '', label: PROFILES['swarm']?.says ?? '' }, ...all.filter(({ value }) => value !== 'swarm')]
}

import { range } from 'd3'
import { featureOf, toldFeature } from '../../../../calculators/facts.ts'
import { calculators } from '../../../../calculators/formulas.ts'
import { rolloutTrial } from '../../../../calculators/trials.ts'
import { Person } from '../../../../ui/stage/figures/Person.tsx'
import { Label } from '../../../../ui/stage/text/Label.tsx'
import { isNarrow } from '../../../frame/tools/Drawing.tsx'
import { type PictureProps, SHARE, tool } from '../tool.ts'
import { percent } from '../words.ts'
import { Drag } from './parts.tsx'
import { QUESTIONS } from '../questions.ts'

type V = { share: number; group: string; other: string; user: string }

/** The chosen user, and others to fill the picture. */
const usersWith = (user: string): string[] => [...new Set([user, ...range(1, 41).map(String)])].slice(0, 40)
const CALLERS = ['c1', 'c2', 'c3']
const percentage = (share: number): number => Number((share * 100).toPrecision(12))
const has = (group: string, user: string, share: number): boolean =>
  calculators.rolloutBucket(group, user) <= percentage(share)
const names = (ids: readonly string[]): string => ids.join(', ') || 'nobody'

export const rollout = tool<V>({
  id: 'rollout',
  ...QUESTIONS.rollout,
  main: 'share',
  fields: {
    share: { ...SHARE, label: 'Rolled out to', initial: '25 %', stops: range(101).map((i) => i / 100) },
    group: { label: 'Feature', kind: 'text', initial: 'search' },
    other: { label: 'Second feature', kind: 'text', initial: '' },
    user: { label: 'User', kind: 'text', initial: '122' },
  },
  Picture,
  sentence: ({ share, group, user }) =>
    `At ${percent(share)}, ${usersWith(user).filter((id) => has(group, id, share)).length} of these ${usersWith(user).length} users have “${group}”. User ${user} drew number ${calculators.rolloutBucket(group, user)}, so for them it is ${has(group, user, share) ? 'on' : 'off'}.`,
  note({ share, group, other }) {
    if (other === '')
      return 'The number, or bucket, is a hash of feature and user. It never changes, so raising the share only adds users. A small crowd matches the share only roughly.'
    if (group === other) return `With one name for both features, the same ${percent(share)} of users test everything.`
    return `Each feature draws its own numbers, so expect ${percent(share * share)} of users to have both. Give both one name, and see.`
  },
  take: (facts) => featureOf(facts) ?? {},
  needs: 'This run rolls out no feature. Set one in the Service discovery lab, or choose Try it.',
  trial: {
    scenario: ({ group, share }) =>
      /^\w{1,20}$/.test(group)
        ? rolloutTrial(group, Math.floor(percentage(share)))
        : 'For a run, the feature must be up to 20 letters or digits.',
    compare({ group, share }, facts) {
      const told = CALLERS.map((id) => toldFeature(facts, id, group))
      const measured = told.includes(null) ? null : names(CALLERS.filter((_, i) => told[i]))
      return [
        { what: 'Callers with the feature', formula: names(CALLERS.filter((id) => has(group, id, share))), measured },
      ]
    },
  },
})

/** The users line up by their numbers, and the roll-out sweeps over them from the left. */
function Picture({ values: { share, group, other, user }, width, height, set }: PictureProps<V>) {
  const users = usersWith(user)
    .map((id) => ({ id, bucket: calculators.rolloutBucket(group, id) }))
    .toSorted((a, b) => a.bucket - b.bucket)
  const rows = isNarrow(width) ? 4 : 2
  const top = other === '' ? 38 : 58
  const wide = (width * rows) / users.length
  const high = (height - top - 28) / rows
  const last = Math.floor(percentage(share))
  const on = `“${group}” is on`
  const off = 'still off'
  const title = { y: 16, size: 22, weight: 700 }
  const reach = (px: number) => (px < 0 ? 0 : (users[Math.floor(px / wide) * rows + rows - 1]?.bucket ?? 100))
  return (
    <>
      {last > 0 && (
        <Label text={[`${on} up to ${last}`, on]} {...title} anchor="start" width={width * 0.6} color={ON} />
      )}
      {last < 100 && (
        <Label
          text={[`${off} from ${last + 1}`, off]}
          {...title}
          x={width}
          anchor="end"
          width={width * 0.36}
          color={OFF}
        />
      )}
      {other !== '' && <Label text={`★ has “${other}”`} y={42} anchor="start" width={width} color="var(--orange)" />}
      {users.map(({ id, bucket }, i) => (
        <g key={id} transform={`translate(${(Math.floor(i / rows) + 0.5) * wide},${top + (i % rows) * high})`}>
          <User
            {...{ id, bucket, wide, high }}
            isOn={has(group, id, share)}
            isChosen={id === user}
            hasStar={other !== '' && has(other, id, share)}
          />
        </g>
      ))}
      <Label
        text={[
          `Each user draws a number from 1 to 100, and they line up by it. User ${user} is in the frame.`,
          `Each user’s number. User ${user} is in the frame.`,
          'each user’s number',
        ]}
        {...{ x: width / 2, y: height - 12, width }}
      />
      <Drag x={0} y={0} width={width} height={height} onDrag={(px) => set('share', reach(px) / 100)} />
    </>
  )
}

interface UserProps {
  id: string
  bucket: number
  wide: number
  high: number
  isOn: boolean
  isChosen: boolean
  hasStar: boolean
}

function User({ id, bucket, wide, high, isOn, isChosen, hasStar }: UserProps) {
  const size = Math.min(wide * 1.55, high - 28)
  const font = size > 70 ? 19 : 14
  const feet = (high + size - font) / 2 - 2
  return (
    <>
      <rect
        {...{ x: 1.5 - wide / 2, y: 1.5, width: wide - 3, height: high - 3, rx: wide / 6, strokeWidth: 2.5 }}
        fill={isOn ? 'var(--blue-soft)' : 'var(--stage)'}
        stroke={isChosen ? 'var(--ink)' : 'none'}
      />
      <g transform={`translate(0,${feet}) scale(${size / 140})`}>
        <Person who={`c${id}`} {...(isOn ? HAPPY : WAITING)} />
        {hasStar && <path d={STAR} transform="translate(0,-64) scale(2.6)" {...BADGE} />}
      </g>
      <Label text={String(bucket)} y={feet + font * 0.8} size={font} weight={640} color={isOn ? ON : OFF} />
    </>
  )
}

const ON = 'var(--blue)'
const OFF = 'var(--dim)'
const HAPPY = { hue: 1, mood: 'happy' } as const
const WAITING = { hue: null }
const BADGE = { fill: 'var(--orange)', stroke: 'var(--panel)', strokeWidth: 1.5 }
const STAR = 'M0,-10l3,6.5 7,1 -5,5 1.2,7 -6.2,-3.5 -6.2,3.5 1.2,-7 -5,-5 7,-1z'

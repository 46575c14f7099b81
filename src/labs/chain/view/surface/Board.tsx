import { useMemo } from 'react'
import { percent, plural, type WorldView } from '../../../../kit/index.ts'
import { type Box, Card, Label, StagePart, useIsFreePlay } from '../../../../ui/index.ts'
import { overtakes, SAFE, safeDepth } from '../../studies/odds.ts'
import { chaseOf, powerOf, rivalsOf, runningShare } from '../../view-model/running-share.ts'
import type { ChainView, NodeView } from '../../view-model/view-types.ts'
import { ATTACKER, count, goalOf } from '../marks.tsx'
import type { MineLayout } from '../mine/layout.ts'
import { hasBuyer } from './Street.tsx'

/** The numbers of the topic, in the sky: a miner's tries, an attacker's odds, or a selfish miner's share. */
export function Board({ view, world, layout }: { view: ChainView; world: WorldView; layout: MineLayout }) {
  const { width, ground, narrow, mempool } = layout
  if (view.config.topic === 'work') {
    const wide = Math.min(width - 16, 720)
    const height = narrow ? 60 : 42
    const box = { x: (width - wide) / 2, y: (ground - height) / 2 - 2, width: wide, height }
    return (
      <StagePart name="tries">
        <Tries view={view} box={box} narrow={narrow} />
      </StagePart>
    )
  }
  const attacker = view.nodes.find(({ strategy }) => strategy !== 'honest') ?? view.nodes.at(-1)
  if (hasBuyer(view) || attacker === undefined) return null
  const isSelfish = attacker.strategy === 'selfish' || attacker.strategy === 'withhold'
  const box = narrow
    ? { x: 6, y: 5, width: width / 2 - 14, height: 72 }
    : { x: 16, y: (ground - 84) / 2 - 2, width: Math.min(330, mempool.x - 76), height: 80 }
  return (
    <StagePart name="odds">
      <Card {...box} rx={14} />
      {isSelfish ? (
        <Shares {...{ box, attacker }} counted={view.counted} />
      ) : (
        <Chance {...{ box, narrow, attacker, view, world }} />
      )}
    </StagePart>
  )
}

function Tries({ view, box, narrow }: { view: ChainView; box: Box; narrow: boolean }) {
  const { by, attempts: [last] = [] } = view.search ?? {}
  const tries = view.edited?.tries ?? null
  const middle = box.y + box.height / 2
  const rule = `A new block needs a hash that ${goalOf(view.target)}`
  const counted =
    tries === null ? `${by}’s try ${count(last?.count ?? 0)}` : `${by} redoes the work: try ${count(tries)}`
  const left = box.x + 16
  const right = box.x + box.width - 16
  const [ruleY, y, size] = narrow ? [middle - 12, middle + 12, 14] : [middle, middle, 16]
  const place = narrow ? ({ x: left, anchor: 'start' } as const) : ({ x: right - 96, anchor: 'end' } as const)
  const look = tries === null ? { color: 'var(--dim)' } : { color: ATTACKER, weight: 700 }
  const [sign, color] = last?.wins ? ['✓', 'var(--ok)'] : ['✕', 'var(--dim)']
  return (
    <>
      <Card {...box} rx={14} />
      <Label text={rule} x={left} y={ruleY} anchor="start" size={size} weight={640} />
      {last !== undefined && (
        <g data-tries={tries ?? undefined}>
          <Label text={counted} {...place} {...look} y={y} size={size} className="tabular" />
          <Label
            text={`${last.hash.slice(0, 6)} ${sign}`}
            className="mono"
            x={right}
            {...{ y, color }}
            anchor="end"
            size={16}
          />
        </g>
      )}
    </>
  )
}

/** Small odds get a decimal place or two. */
export const oddsText = (odds: number): string =>
  percent(odds, odds >= 0.05 ? 0 : odds >= 0.001 ? 1 : 2).replaceAll(' ', '\u00A0')

function Chance(props: { box: Box; narrow: boolean; attacker: NodeView; view: ChainView; world: WorldView }) {
  const { box, narrow, attacker, view, world } = props
  const { confirmations } = view.config
  const share = runningShare(view, attacker, world)
  const rivals = rivalsOf(view, attacker, world)
  const race = `${percent(attacker.share)} against ${percent(powerOf(rivals))}`
  const reason = rivals.length < view.nodes.length - 1 && [`${attacker.id}’s ${race} on Ben’s side`, race]
  const odds = useMemo(() => overtakes(share, confirmations).ahead, [share, confirmations])
  const safe = useMemo(() => safeDepth(share), [share])
  const line = { x: box.x + box.width / 2, width: box.width - 14, size: narrow ? 13 : 15 }
  const limit =
    safe === null
      ? ['No wait brings it below 0.1 %', 'never below 0.1 %']
      : [`Below 0.1 % after ${count(safe)} confirmations`, `below 0.1 % after ${count(safe)}`]
  const wait = plural(confirmations, 'confirmation')
  const isFreePlay = useIsFreePlay()
  const chase = isFreePlay && chaseOf(view, attacker, world)
  const gap = chase && chase.behind > 0 ? `${plural(chase.behind, 'block')} behind` : 'level'
  const [figure, meaning, remark] = chase
    ? [
        chase.odds < SAFE ? `below ${oddsText(SAFE)}` : oddsText(chase.odds),
        [`risk now: ${attacker.id} is ${gap}`, 'risk now'],
        [`A new attack on ${wait}: ${oddsText(odds)}`, `new attack: ${oddsText(odds)}`],
      ]
    : [
        oddsText(odds),
        attacker.status === 'down'
          ? [`risk if ${attacker.id} returns for a new attack`, 'in a new attack']
          : isFreePlay && view.payment?.isShipped
            ? [`risk of a new attack on ${wait}`, 'in a new attack']
            : [
                `risk if Ben ships after ${wait}`,
                `risk if Ben ships after ${confirmations}`,
                `risk after ${confirmations}`,
              ],
        reason || limit,
      ]
  return (
    <>
      <Label {...line} text={figure} y={box.y + 20} size={narrow ? 20 : 26} weight={700} color={ATTACKER} />
      <Label {...line} text={meaning} y={box.y + box.height * 0.57} weight={640} />
      <Label {...line} text={remark} y={box.y + box.height * 0.82} color="var(--dim)" />
    </>
  )
}

function Shares({ box, attacker, counted }: { box: Box; attacker: NodeView; counted: number }) {
  const earned = attacker.earned / Math.max(1, counted)
  const full = box.width - 24
  const has = percent(attacker.share)
  const got = `${attacker.earned} of ${counted}`
  const rows = [
    { share: attacker.share, text: [`${attacker.id} has ${has} of the hash power`, `${has} of the power`] },
    { share: earned, text: [`and ${percent(earned)} of the blocks: ${got}`, `${percent(earned)}: ${got} blocks`] },
  ]
  return rows.map(({ share, text }, i) => {
    const x = box.x + 12
    const y = box.y + 14 + i * (box.height / 2 - 4)
    return (
      <g key={i === 0 ? 'power' : 'blocks'}>
        <Label text={text} x={x} y={y} anchor="start" width={full} weight={640} />
        <rect x={x} y={y + 10} width={full} height={9} rx={4} style={{ fill: 'var(--track)' }} />
        <rect x={x} y={y + 10} width={full * share} height={9} rx={4} style={{ fill: ATTACKER }} />
      </g>
    )
  })
}

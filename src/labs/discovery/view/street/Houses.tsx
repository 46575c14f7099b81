import { memo } from 'react'
import { obstacle } from '../../../../kit/index.ts'
import {
  clamp,
  Label,
  type LabProps,
  Machine,
  Mark,
  memoByValue,
  Server,
  StagePart,
  useIsFreePlay,
  usePicture,
} from '../../../../ui/index.ts'
import { generationAt, processAt } from '../../protocol/rules.ts'
import { shownBalancer } from '../../view-model/reach.ts'
import type { DiscoveryView, InstanceView } from '../../view-model/view-types.ts'
import { describeInstance } from '../describe.ts'
import { Agent, Lamps } from './Checks.tsx'
import { Chip, colorOf } from './List.tsx'
import { type House, NAMES, type Street } from './places.ts'
import { Tally, Waiting } from './Requests.tsx'
import { roofOf } from './routes.ts'

type HousesProps = Pick<LabProps<DiscoveryView>, 'view' | 'world' | 'dispatch'> & { street: Street }

const replacement = (process: string) => ({ type: 'act', process, action: { type: 'replace' } }) as const

/** One house for each address. An instance that was replaced stays behind, dead, in its old one. */
export function Houses({ view, street, world, dispatch }: HousesProps) {
  const { plots, instances, balancers, delays } = view
  const { vacant } = street
  const balancer = shownBalancer(view, world)
  const sender = [balancer, ...view.callers].find((one) => one?.status === 'up')
  // A lesson starts its replacements itself.
  const mayMove = usePicture() === undefined
  const isFree = useIsFreePlay()
  const mover = instances.find(({ running, status }) => mayMove && !running && status === 'up')
  return (
    <>
      {plots.map((address) => {
        const house = street.houses.get(address)
        if (house === undefined) return null
        const instance = instances.find((one) => one.address === address) ?? null
        const strikes = balancer?.strikes[address]
        const isOpen = instance?.running === true
        const isCutOff =
          instance?.status === 'up' && sender !== undefined && obstacle(world, sender.id, instance.id) !== null
        const open = balancers[0]?.list.find((one) => one.address === address)?.open ?? 0
        // The time to the next sync is not drawn, and would draw the agent again.
        const agent = instance?.agent && { ...instance.agent, syncIn: null }
        return (
          <g key={address} data-plot={address}>
            <Shop {...{ house, address, isOpen }} />
            <Tenant {...{ house, address, instance }} isAlone={isFree && isCutOff} />
            {isOpen && house.gable > 0 && generationAt(address) > 0 && <NewAddress {...{ house, address }} />}
            <Tally {...{ view, house, address, instance, isCutOff }} below={street.road + NAMES / 2} />
            {strikes !== undefined && (instance !== null || strikes > 0) && (
              <StagePart name="lamps">
                <Lamps {...roofOf(house)} width={house.width} strikes={strikes} fall={view.fall} />
              </StagePart>
            )}
            <StagePart name="open" usually={false}>
              <Waiting {...{ house, address }} count={open} />
            </StagePart>
            {agent && street.hasAgents && (
              <StagePart name="agents">
                <Agent {...{ agent, house }} size={street.small} every={delays.checkInterval} />
              </StagePart>
            )}
          </g>
        )
      })}
      {vacant && <Vacant house={vacant} mover={mover?.id} onPress={(process) => dispatch(replacement(process))} />}
    </>
  )
}

function NewAddress({ house, address }: { house: House; address: string }) {
  const place = { x: house.x, y: roofOf(house).y - 12, width: house.cell }
  return <Label text={['new address', 'new']} {...place} weight={680} color={colorOf(address)} />
}

const Shop = memoByValue(function Shop({ house, address, isOpen }: { house: House; address: string; isOpen: boolean }) {
  const { x, y, width, height, gable, robot } = house
  const sign = clamp(height * 0.19, 20, 32)
  const left = -width / 2
  const eave = sign + 10 - height
  const drop = clamp(height - sign - 10 - robot * 1.2, 5, 13)
  const stripe = (width + 4) / 7
  const stripes = (odd: number) =>
    [0, 1, 2, 3, 4, 5, 6]
      .filter((i) => i % 2 === odd)
      .map((i) => `M${left - 2 + i * stripe} ${eave}v${drop}a${stripe / 2} 5 0 0 0 ${stripe} 0v${-drop}z`)
      .join('')
  return (
    <g className="sd-shop" data-open={isOpen} transform={`translate(${x} ${y})`} style={{ color: colorOf(address) }}>
      <rect className="sd-wall" x={left} y={-height} width={width} height={height} />
      <rect className="sd-door" x={left + width * 0.08} y={eave} width={width * 0.84} height={-eave} />
      <path className="sd-roof" d={`M${left - 1} ${2 - height}L0 ${2 - height - gable}L${1 - left} ${2 - height}z`} />
      <path className="sd-awning" d={stripes(0)} />
      <path className="sd-awning" data-pale d={stripes(1)} />
      <g transform={`translate(0 ${sign / 2 + 7.5 - height})`}>
        <Chip address={address} state="used" width={Math.min(width - 4, 124)} height={sign} />
      </g>
    </g>
  )
})

type TenantProps = { house: House; address: string; instance: InstanceView | null; isAlone: boolean }

const looksOf = ({ address, isAlone, instance: one }: TenantProps): string =>
  `${address} ${isAlone} ${one?.running} ${one?.status} ${one?.trouble} ${one?.served === 0}`

const looksAlike = (a: TenantProps, b: TenantProps) => a.house === b.house && looksOf(a) === looksOf(b)

const Tenant = memo(function Tenant({ house, address, instance, isAlone }: TenantProps) {
  const id = processAt(address)
  const looks = { size: house.robot, color: colorOf(address), ...(house.robot >= 70 && { fontSize: 20 }) }
  if (instance === null)
    return (
      <g aria-hidden="true" opacity={0.6}>
        <Machine
          {...looks}
          x={house.x}
          y={house.y - house.robot / 2}
          text={house.robot < 40 ? '' : 'old'}
          status="down"
        />
      </g>
    )
  const { running, status, trouble, served } = instance
  const face = trouble !== null || isAlone ? 'worried' : served === 0 && generationAt(address) > 0 ? 'asleep' : 'happy'
  const restart = !running && status === 'up' ? replacement(id) : undefined
  return (
    <Server {...{ id, restart }} label={describeInstance(instance)} data={{ 'data-running': running }}>
      <Machine {...looks} text={house.robot < 30 ? '' : id} face={face} status={running ? status : 'down'} />
    </Server>
  )
}, looksAlike)

/** A dead instance can be started again here. */
function Vacant({ house, mover, onPress }: { house: House; mover: string | undefined; onPress(id: string): void }) {
  const { x, y, width, height } = house
  const text = mover ? `Start a new ${mover} here` : 'free plot'
  const plot = (
    <>
      <rect className="sd-vacant" x={-width / 2} y={-height} width={width} height={height} rx={8} />
      <Label text={text} y={-height / 2} width={Math.min(96, width - 8)} lines={3} color="var(--dim)" />
    </>
  )
  return mover === undefined ? (
    <g transform={`translate(${x} ${y})`}>{plot}</g>
  ) : (
    <Mark id="vacant" label={text} at={house} onPress={() => onPress(mover)}>
      {plot}
    </Mark>
  )
}

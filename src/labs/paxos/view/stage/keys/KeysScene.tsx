import { onDemand, useShows } from '../../../../../ui/index.ts'
import { Assembly, type SceneProps } from '../Assembly.tsx'
import { Claimants, useClaimants } from './Claimants.tsx'
import { claimsOf, holdingOf, tagOf } from '../../../view-model/claims.ts'
import { Pedestal } from './Pedestal.tsx'
import { isRefused } from './progress.ts'
import { Signs } from './Signs.tsx'

const Majority = onDemand(async () => (await import('./Majority.tsx')).Majority)

/** A Paxos for each key: a sign for the key, the people who want it, and under each server what it has on disk. */
export function KeysScene({ view, world, frame, isFast, picked, onPick }: SceneProps) {
  const { servers, keys } = view
  const claims = claimsOf(view)
  const claimants = useClaimants(view)
  const showsMajority = useShows('majority', false)
  const names = [...new Set([...keys, ...claims].map((one) => one.key))].toSorted()
  const key = names.find((name) => name === picked) ?? view.latestKey ?? names[0] ?? null
  const tags = names.map((name) => tagOf(view, name))
  const replicas = keys.find((one) => one.key === key)?.replicas
  const isName = tags.find((tag) => tag.key === key)?.kind === 'username'
  return (
    <>
      {showsMajority && replicas && <Majority {...{ view, frame, replicas }} />}
      <Signs frame={frame} tags={tags} current={key} onPick={onPick} />
      {servers.map(({ id, status }, column) => (
        <Pedestal
          key={id}
          {...{ frame, column, id }}
          isDown={status === 'down'}
          name={isName ? `@${key}` : key}
          blank={isName ? 'no owner' : 'empty'}
          holding={holdingOf(view, replicas?.[column])}
        />
      ))}
      <Assembly
        {...{ view, world, frame }}
        poses={servers.map(({ id, rounds }) => ({
          hue: rounds.find((one) => one.key === key)?.hue ?? null,
          isUnlabelled: frame.style.crashLabelAt === 'pedestal',
          face: rounds.some(({ isWaiting }) => isWaiting) || isRefused(world.flights, id) ? 'worried' : 'calm',
        }))}
      />
      <Claimants {...{ view, frame }} claims={claimants} flights={world.flights} current={isFast ? null : key} />
    </>
  )
}

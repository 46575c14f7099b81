import { pathThrough, type Point } from '../../../../ui/index.ts'
import type { DiscoveryView } from '../../view-model/view-types.ts'
import type { Street } from './places.ts'
import { branchTo } from './routes.ts'
import { colorOf } from './List.tsx'

/** Behind the load balancers, a road to each address. A barrier closes it while none of them uses that address. */
export function Roads({ view: { balancers }, street }: { view: DiscoveryView; street: Street }) {
  const running = balancers.filter(({ status }) => status !== 'down')
  return Array.from(street.houses, ([address, house]) => {
    const isOpen = running.some(({ list }) => list.some((one) => one.address === address && !one.ejected))
    const branch = branchTo(street, house)
    const gate = { x: house.x - house.width / 4, y: branch.at(-1)?.y ?? house.y + street.road / 2 }
    const width = Math.min(14, (street.road / street.houses.size) * 0.65)
    return (
      <g key={address} data-road={address} data-open={isOpen} style={{ color: colorOf(address) }}>
        {branch.length > 0 && <path className="sd-branch" d={pathThrough([...branch, house])} strokeWidth={width} />}
        {!isOpen && running.length > 0 && <Barrier {...gate} r={street.narrow ? 7 : 11} address={address} />}
      </g>
    )
  })
}

const Barrier = ({ x, y, r, address }: Point & { r: number; address: string }) => (
  <g fill="var(--fault)" stroke="var(--panel)" transform={`translate(${x} ${y})`}>
    <title>{`The road to ${address} is closed`}</title>
    <circle r={r} />
    <path d={`M${-r * 0.6} 0h${r * 1.2}`} strokeWidth={r / 3} />
  </g>
)

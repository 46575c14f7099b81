/* Figures stand on the origin, face right and take their colour from `color`. */

function Body({ strides = false }: { strides?: boolean }) {
  return (
    <>
      <path className="line" strokeWidth={5} d={strides ? 'M-2 -18-10 -1M2 -18 9 -1' : 'M-4 -18V-1M4 -18V-1'} />
      <path d="M-10 -15l2 -22q8 -6 16 0l2 22z" />
      <circle className="skin" cy={-48} r={8.5} />
      <circle className="face" cx={4} cy={-46.5} r={1.2} />
    </>
  )
}

const HELMET = 'M-9.5 -43v-7a9.5 9.5 0 0 1 19 0h-12v7z'

export function Soldier({ marches = false }: { marches?: boolean }) {
  return (
    <>
      <g transform={marches ? 'rotate(32 14 -28)' : undefined}>
        <path className="line" strokeWidth={2} d="M14 -1V-66" />
        <path d="M14 -79l4 13h-8z" />
      </g>
      <Body strides={marches} />
      <path d={HELMET} />
      <circle className="pale" cx={5} cy={-27} r={10.5} />
      <circle cx={5} cy={-27} r={3} />
    </>
  )
}

export function General({ marches }: { marches: boolean }) {
  return (
    <>
      <path d={`M-5 -40Q-16 -30 ${marches ? -27 : -20} -10L-4 -14z`} opacity={0.55} />
      <Body strides={marches} />
      <path d={HELMET} />
      <path
        className="line"
        strokeWidth={4.5}
        d={`M-13 -54Q-8 -69 7 -63${marches ? 'M5 -35 19 -40' : 'M6 -35 16 -42 10 -51'}`}
      />
      {marches && <path className="line" strokeWidth={2.5} d="M19 -40 36 -58M18 -46l7 6" />}
    </>
  )
}

export function Messenger({ isCaught = false }: { isCaught?: boolean }) {
  return (
    <>
      <Body strides={!isCaught} />
      <path
        className="line"
        strokeWidth={4}
        d={isCaught ? 'M-7 -35l-13 -8M7 -35l13 -8' : 'M-7 -35l-10 8M7 -35l12 -3'}
      />
      {!isCaught && <rect className="pale" x={17} y={-46} width={16} height={11} rx={1} />}
    </>
  )
}

export function Tent() {
  return (
    <>
      <path className="pale" d="M-42 0Q-16 -26 0 -56Q16 -26 42 0z" />
      <path d="M-12 0Q-3 -16 0 -32Q3 -16 12 0zM0 -81l22 7 -22 7z" />
      <path className="line" strokeWidth={2.5} d="M0 -56V-80" />
    </>
  )
}

/** A wall with battlements. */
function wall(x: number, width: number, height: number, teeth: number): string {
  const tooth = width / (2 * teeth - 1)
  return `M${x} 0V${-height}${`h${tooth}v9h${tooth}v-9`.repeat(teeth - 1)}h${tooth}V0z`
}

const stone = (share: number) => ({ fill: `color-mix(in srgb, var(--field) ${share}%, var(--stage))` })

export function Castle() {
  return (
    <>
      <path style={stone(100)} d="M-1 -118v-35l29 9 -26 9v17z" />
      <path style={stone(80)} d={wall(-30, 60, 124, 4)} />
      <path style={stone(62)} d={wall(-80, 160, 66, 9)} />
      <path style={stone(92)} d={wall(-112, 42, 94, 3) + wall(70, 42, 94, 3)} />
      <path
        style={stone(0)}
        d={['M-95 -58', 'M87 -58', 'M-4 -88'].map((at) => `${at}v-12a4 4 0 0 1 8 0v12z`).join('')}
      />
      <path style={stone(100)} d="M-16 0v-24a16 16 0 0 1 32 0v24z" />
    </>
  )
}

export function Cage() {
  return (
    <>
      <path style={{ fill: 'var(--bad-soft)' }} d="M-35 0v-52a35 30 0 0 1 70 0v52z" />
      <Messenger isCaught />
      <g className="figure" style={{ color: 'var(--bad)' }}>
        <path
          className="line"
          strokeWidth={2.5}
          d="M-35 0v-52a35 30 0 0 1 70 0v52M-14 0v-52q0 -22 14 -30q14 8 14 30v52"
        />
        <path className="line" strokeWidth={5} d="M-39 0h78M0 -82v-5" />
      </g>
    </>
  )
}

import { use } from 'react'
import { ownName, who } from '../../../base/names.ts'
import { nameLines } from '../text/fit-name.ts'
import { SceneContext } from '../scene/scene-context.ts'
import { Label, useLeastSize } from '../text/Label.tsx'
import { textWidth } from '../text/measure.ts'
import { Plate } from './Plate.tsx'

const WIDEST = 132
const WIDEST_ON_A_PHONE = 100

/** A robot's own name. The plate may be wider than the robot, and takes two lines between close neighbours. */
export function NamePlate({ id, name, size, color }: { id: string; name: string; size: number; color: string }) {
  const { font, lines, width, height, y } = usePlate(id, name, size)
  return (
    <>
      <Plate {...{ y, width, height }} rx={6} stroke={color} strokeWidth={1} />
      <Label className="name own-name" text={lines.join('\n')} lines={2} y={y} size={font} weight={700} />
    </>
  )
}

/** The top of a robot's plate, if its own name reaches the sides where badges stand. Otherwise it is infinite. */
export function useWideNameTop(id: string, size: number): number {
  const { widest, height, y } = usePlate(id, who(id), size)
  return ownName(id) && widest > size * 0.64 ? y - height / 2 : Infinity
}

function usePlate(id: string, name: string, size: number) {
  const room = useRoom(id) - 8
  const font = Math.max(useLeastSize(), Math.floor(size * Math.min(0.19, 0.7 / textWidth(name, 1, 700))))
  const lines = nameLines(id, room, font, size >= 40 ? 2 : 1)
  const widest = Math.max(...lines.map((line) => textWidth(line, font, 700)))
  const width = Math.max(size * 0.74, widest + 6)
  const height = Math.max(size * 0.29, lines.length * font * 1.25)
  const y = Math.min(size * 0.205, (size - height) / 2)
  return { font, lines, widest, width, height, y }
}

/** The width that a plate has between its neighbours and the edges of the stage. */
function useRoom(id: string): number {
  const scene = use(SceneContext)
  const own = scene?.layout.spots.get(id)
  if (!scene || !own) return WIDEST
  const gaps = [...scene.layout.spots].flatMap(([other, { x, y }]) =>
    other !== id && scene.powered.has(other) && Math.abs(y - own.y) < 24 ? Math.abs(x - own.x) : [],
  )
  return Math.min(scene.room.narrow ? WIDEST_ON_A_PHONE : WIDEST, 2 * own.x, 2 * (scene.room.width - own.x), ...gaps)
}

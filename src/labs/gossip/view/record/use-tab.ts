import { useState } from 'react'
import { FEW } from '../../scripting/topics.ts'
import type { PartProps } from '../picture-props.ts'

/** The record's open tab. A fault opens the beliefs, and news the tree. The user's choice lasts until the next of these. */
export function useTab({ view, guide, inquiry }: PartProps): [tab: string, choose: (tab: string) => void] {
  const { servers, sides, rumours, record, isSpreading } = view
  const faults = servers.filter(({ status }) => status !== 'up').length + sides.length
  const news = rumours[0]?.id
  const [last, setLast] = useState({ faults, news, isFault: faults > 0, chosen: '' })
  if (last.faults !== faults || last.news !== news) {
    const catchesUp =
      faults < last.faults && news !== undefined && servers.some(({ status, knows }) => status === 'up' && !knows)
    setLast({ faults, news, isFault: last.news === news && !catchesUp, chosen: '' })
  }
  const isDetecting = servers.length <= FEW && (record === null || inquiry !== null)
  const showsBeliefs = isDetecting || (guide !== 'beats' && last.isFault && !isSpreading)
  return [last.chosen || (showsBeliefs ? 'alive' : 'told'), (chosen) => setLast({ ...last, chosen })]
}

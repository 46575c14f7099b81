import { useEffect } from 'react'
import { setInputs, useInputs } from '../../../../ui/index.ts'
import { FEW } from '../../scripting/topics.ts'
import type { PartProps } from '../picture-props.ts'

/** The record's open tab follows the subject. The user's choice lasts until the next fault, join or news. */
export function useTab({ view, guide, subject }: PartProps): [tab: string, choose: (tab: string) => void] {
  const { servers, sides, rumours } = view
  const faults = servers.filter(({ status }) => status !== 'up').length + sides.length
  const state = `${faults} ${servers.length} ${rumours[0]?.id}`
  const chosen = useInputs((inputs) => inputs['tab'])
  const isOutdated = useInputs((inputs) => (inputs['tab-subject'] ?? state) !== state)
  useEffect(() => void (isOutdated && setInputs({ tab: undefined, 'tab-subject': undefined })), [isOutdated])
  const awaitsNews = servers.length > FEW && guide === 'beats'
  return [
    (!isOutdated && chosen) || (subject === 'news' || awaitsNews ? 'told' : 'alive'),
    (tab) => setInputs({ tab, 'tab-subject': state }),
  ]
}

import { useEffect } from 'react'
import { Modal } from '../frame/controls/Modal.tsx'
import { ComparePicker } from './ComparePicker.tsx'
import { CompareResult } from './CompareResult.tsx'
import { CompareStages } from './CompareStages.tsx'
import { CompareTime } from './CompareTime.tsx'
import { stopComparing } from './compare-controller.ts'
import { useCompare } from './compare-state.ts'
import { useCompareKeys } from './use-compare-keys.ts'
import { halt } from '../core/time/playback.ts'
import './compare.css'

/** Two runs on one time axis, with their first difference and their results. */
export function CompareView() {
  const chosen = useCompare((s) => s.sides !== null)
  const problem = useCompare((s) => s.problem)
  useCompareKeys()
  // The engines live outside React.
  useEffect(() => {
    halt()
    return stopComparing
  }, [])
  return (
    <Modal title="Compare" className={chosen ? 'compare-view' : 'compare-choice'}>
      {!chosen && <ComparePicker />}
      {chosen && (
        <div className="compare-body">
          <CompareResult />
          {problem !== null && (
            <p role="alert" className="compare-problem">
              One of the two stopped: {problem}.
            </p>
          )}
          <CompareStages />
          <CompareTime />
        </div>
      )}
    </Modal>
  )
}

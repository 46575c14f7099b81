import type { ComponentProps } from 'react'
import type { LabProps } from '../../lab-view.ts'
import { DiagramStage } from '../Poster.tsx'
import { inset } from '../scene/layout.ts'
import { wordingOf } from './table-data.ts'
import { Table } from './Table.tsx'

const WIDEST = 1100
const least = (narrow: boolean) => (narrow ? { width: 340, height: 340 } : { width: 700, height: 280 })

type TableStageProps = Omit<ComponentProps<typeof Table>, 'box'> & { of: LabProps<unknown>; className?: string }

/** A stage that shows one table. */
export const TableStage = ({ of, className = '', ...table }: TableStageProps) => (
  <DiagramStage {...{ of, least, className }} label={wordingOf(table.title) || 'A table'}>
    {({ narrow, ...size }) => (
      <Table {...table} box={inset({ x: 0, y: 0, ...size }, Math.max(narrow ? 5 : 16, (size.width - WIDEST) / 2), 8)} />
    )}
  </DiagramStage>
)

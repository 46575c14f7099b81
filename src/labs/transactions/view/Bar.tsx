import type { LabProps } from '../../../ui/lab-view.ts'
import type { TransactionsView } from '../view-model/view-types.ts'
import { DatabaseBar } from './database/DatabaseBar.tsx'
import { ShopBar } from './shop/ShopBar.tsx'
import './tools.css'

export function Bar(props: LabProps<TransactionsView>) {
  const { database, shop } = props.view
  if (shop !== null) return <ShopBar {...props} shop={shop} />
  return database === null ? null : <DatabaseBar {...props} database={database} />
}

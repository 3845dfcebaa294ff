import './page.css'
import './shared.css'
import { render } from 'preact'
import { useState } from 'preact/hooks'
import type { State } from './types'
import { useStream } from './api'
import { useAddress } from './address'
import { Header } from './header'
import { views } from './views'

function Page() {
  const [state, setState] = useState<State>()
  const trouble = useStream<State>('/api/state', setState)
  const { path } = useAddress()
  const view = views.find((one) => one.path === path) ?? views[0]
  return (
    <>
      <Header state={state} trouble={trouble} current={view} />
      <main id="main" tabIndex={0}>
        {state ? <view.Show state={state} /> : <p class="soft">Reading the state of the environment…</p>}
      </main>
    </>
  )
}

render(<Page />, document.body)

import './ui/tokens.css';
import './ui/ui.css';
import './shell/shell.css';
import { render } from 'preact';
import { App } from './shell/app.tsx';
import { loginNeeded, restoreSession } from './shell/session.ts';

const root = document.getElementById('console');
if (root) render(<App />, root);
void restoreSession();
// The user may have logged in with another tab.
addEventListener('focus', () => loginNeeded.peek() && void restoreSession());

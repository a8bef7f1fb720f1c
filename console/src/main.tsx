import './style.css';
document.body.textContent = 'Mandala';
